@import io.landfall.bot.text.Texts
@param Texts texts
@param String name
@param String kind
@param boolean hasPreview
@param gg.jte.Content content
<template id="form-${name}">
  <dialog aria-labelledby="form-title">
    <form autocomplete="off">
      <h2 id="form-title">${texts.get("formulas.form." + name)}</h2>
      <input type="hidden" name="kind" value="${kind}">
      <input type="hidden" name="key">
      <div class="entry">
        ${content}
        <p class="mistake" id="refusal" role="alert"></p>
      </div>
      @if(hasPreview)
        <section class="trial picture" aria-busy="false">
          <h3>${texts.get(kind.equals("figure") ? "formulas.preview.figure" : "formulas.preview")} <small>${texts.get("formulas.calculating")}</small></h3>
          <p class="hint" role="status" data-incomplete="${texts.get("formulas.incomplete")}"></p>
          <div class="outcome"></div>
        </section>
      @endif
      <p class="actions bar">
        <button class="main">${texts.get("formulas.apply")}</button>
        <button type="button" data-cancel>${texts.get("editor.cancel")}</button>
      </p>
    </form>
  </dialog>
</template>
