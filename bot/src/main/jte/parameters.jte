@import io.landfall.bot.question.QuestionPages
@import io.landfall.bot.text.Texts
@import io.landfall.contract.layout.FileRef
@import io.landfall.contract.internal.recording.ExpectedParameters
@import io.landfall.contract.internal.recording.TypedParameters
@import io.landfall.contract.message.Message
@import java.util.List
@param Texts texts
@param FileRef file
@param List<Message> notes
<%-- A field for each parameter that the notes name as missing. --%>
!{List<String> names = notes.stream().flatMap(note -> ExpectedParameters.missingIn(note).stream()).toList();}
@if(!names.isEmpty())
  <form id="parameters-${file.key()}" class="senders typed-parameters" data-send="/files/${file.key()}/parameters" data-then="/datasets/${file.dataset()}/files" autocomplete="off">
    @for(String name : names)
      <label><bdi>${name}</bdi><input type="text" name="${QuestionPages.FIELD + name}" maxlength="${TypedParameters.MAX_LENGTH}"></label>
    @endfor
    <p class="actions"><button class="main">${texts.get("parameters.save")}</button></p>
  </form>
@endif
