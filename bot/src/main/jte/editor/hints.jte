@import io.landfall.bot.state.file.FileView
@import io.landfall.bot.state.file.ShownState
@import io.landfall.bot.text.Texts
@import io.landfall.contract.edit.FileHints
@import io.landfall.contract.layout.Layout
@import io.landfall.contract.ledger.RejectedLine
@import io.landfall.contract.message.Message
@import java.util.List
@import java.util.Map
@param Texts texts
@param FileView file
<%-- The changes of the contract that a file suggests. --%>
!{String dataset = file.file().dataset();}
!{List<String> unknown = FileHints.unknownColumns(List.of(Message.all(file.notes()), file.message()));}
@if(!unknown.isEmpty())
  <form id="new-columns" class="message senders" data-send="/files/${file.file().key()}/extend" data-then="/datasets/${dataset}/files">
    ${texts.get("editor.new-columns", unknown.size(), String.join(", ", unknown))}
    <p class="actions">
      <button class="main">${texts.get("editor.keep")}</button>
      <button name="leaveOut" value="true">${texts.get("editor.leave-out")}</button>
    </p>
  </form>
@endif
@for(Map.Entry<String, String> wider : FileHints.widerTypes(file.firstRejects().stream().map(RejectedLine::coded).toList()).entrySet())
  <form class="message senders" action="/datasets/${dataset}/edit">
    ${texts.get("editor.narrow", wider.getKey())}
    <input type="hidden" name="column" value="${wider.getKey()}">
    <p class="actions"><button name="type" value="${wider.getValue()}">${texts.get("editor.widen")}</button></p>
  </form>
@endfor
@if(file.state() == ShownState.WAITING && dataset.equals(Layout.NO_DATASET))
  @for(String likely : FileHints.likelyDataset(file.message()).stream().toList())
    <form class="actions senders" data-send="/datasets/${likely}/join" data-then="/datasets/${likely}/files">
      <button class="main" name="name" value="${file.file().name()}">${texts.get("editor.move")}</button>
    </form>
  @endfor
@endif
