@import io.landfall.bot.page.cell.ShownRow
@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.sheet.RowView
@param Texts texts
@param ShownRow shown
<ol class="row-history">
  @for(RowView.Edit edit : shown.row().history())
    <li>
      <bdi>${shown.title(edit.column())}</bdi>: <del><bdi>${shown.shown(edit.column(), edit.from())}</bdi></del> → <b><bdi>${shown.shown(edit.column(), edit.to())}</bdi></b>
      @if(!edit.reason().isEmpty() && edit.kind() == RowView.Kind.CORRECTED)— <bdi>${edit.reason()}</bdi>@endif
      <small>${texts.get("cells.kind." + edit.kind())}
        @if(!edit.by().isEmpty())· <bdi>${shown.author(edit)}</bdi>@endif
        @if(edit.at().isPresent())· <time datetime="${texts.iso(edit.at().get())}">${texts.moment(edit.at().get())}</time>@endif
        @if(!edit.file().isEmpty())· <bdi>${edit.kind() == RowView.Kind.VERSION ? edit.file() : texts.get("cells.earlier", edit.file())}</bdi>@endif</small>
    </li>
  @endfor
</ol>
