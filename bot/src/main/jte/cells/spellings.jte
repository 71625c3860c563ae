@import io.landfall.bot.page.lookup.Lookups
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.Replacement
@import io.landfall.drafting.preview.SpellingsRequest
@import java.util.List
@param Texts texts
@param Person person
@param Lookups.Lookup<SpellingsRequest.Groups> asked
@param String column
@template.cells.frame(texts = texts, person = person, asked = asked, title = texts.get("cells.spellings", asked.contract().titleOf(column)), content = @`
!{String path = "/datasets/" + asked.contract().dataset() + "/spellings/" + column;}
!{var proposed = asked.answer().get().all().stream().filter(group -> group.size() > 1).toList();}
!{var all = asked.answer().get().all().stream().flatMap(List::stream).sorted(java.util.Comparator.comparing(SpellingsRequest.Value::text, String.CASE_INSENSITIVE_ORDER)).toList();}
!{List<Replacement> merged = asked.contract().reading().replacements().stream().filter(each -> each.column().equals(column)).toList();}
<p class="hint">${texts.get("cells.merge.hint")}</p>
<h2>${texts.get(proposed.isEmpty() ? "cells.proposed.none" : "cells.proposed")}</h2>
@for(var group : proposed)
  @template.cells.merge(texts = texts, path = path, values = group, isProposed = true)
@endfor
@if(all.size() > 1)
  <details id="all-values" open="${proposed.isEmpty()}">
    <summary>${texts.get("cells.all-values", all.size())}</summary>
    @template.cells.merge(texts = texts, path = path, values = all, isProposed = false)
  </details>
@endif
@if(!merged.isEmpty())
  <h2>${texts.get("cells.merged")}</h2>
  @for(Replacement each : merged)
    <form class="merged" data-key="${each.text()}" data-send="${path}/undo">
      <input type="hidden" name="value" value="${each.text()}">
      <span><bdi class="spelling">${each.text()}</bdi> → <bdi class="spelling">${each.by()}</bdi></span>
      <button class="senders" aria-label="${texts.get("cells.undo")}: ${each.text()}">${texts.get("cells.undo")}</button>
    </form>
  @endfor
@endif
`)
