@import io.landfall.bot.page.sheet.ShownSheet
@import io.landfall.bot.text.Texts
@param Texts texts
@param ShownSheet sheet
!{var window = sheet.view().window();}
@if(sheet.hasFurtherSections())
  <p id="sections" class="line"><button class="main" data-point="SECTIONS">${texts.get("sheet.point.SECTIONS")}</button></p>
@endif
@if(sheet.view().sheets().size() > 1)
  <div id="tabs" class="line" role="group" aria-label="${texts.get("sheet.sheets")}">
    @for(var tab : sheet.view().sheets())
      <button data-sheet="${tab.name()}" data-from="1" aria-pressed="${String.valueOf(tab.name().equals(window.sheet()))}"><bdi>${tab.name()}</bdi>
        <small>${texts.get(tab.read() ? "sheet.read" : "sheet.unread")}@if(tab.hidden()), ${texts.get("sheet.hidden")}@endif</small></button>
    @endfor
  </div>
  <p id="sheet-choice" class="line">
    @for(var kind : sheet.sheetChoices())<button data-point="${kind.name()}">${texts.get("sheet.point." + kind)}</button>@endfor
  </p>
@endif
@if(!window.charset().isEmpty())
  <p id="syntax" class="line">
    <label data-chosen="${window.charset()}">${texts.get("sheet.charset")}
      <select data-point="CHARSET">
        @for(String charset : sheet.charsets())<option value="${charset}">${texts.name("sheet.charset", charset)}</option>@endfor
      </select></label>
    <%-- A blank value would omit its attribute. --%>
    <label data-chosen="${ShownSheet.encoded(window.delimiter())}">${texts.get("sheet.delimiter")}
      <select data-point="DELIMITER">
        @for(String delimiter : sheet.delimiters())<option value="${ShownSheet.encoded(delimiter)}">${texts.name("sheet.delimiter", delimiter)}</option>@endfor
      </select></label>
  </p>
@endif
