@import io.landfall.bot.state.dataset.Datasets
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.command.Role
@import java.util.List
@import java.util.stream.Stream
@param Texts texts
@param Person person
@param Datasets datasets
@param Role role
@param List<String> chosen
<fieldset>
  <legend>${texts.get("account.role")}</legend>
  @for(Role each : Role.values())
    <label><input type="radio" name="role" value="${each.word()}" checked="${each == role}"> <span>${texts.role(each)} <small>${texts.get("role." + each.word())}</small></span></label>
  @endfor
</fieldset>
<fieldset class="only">
  <legend>${texts.get("account.only")}</legend>
  <%-- A dataset that was removed stays ticked: otherwise saving would open all others. --%>
  @for(String name : Stream.concat(datasets.seenBy(person).stream().map(known -> known.dataset()), chosen.stream()).distinct().toList())
    <label data-key="${name}"><input type="checkbox" name="datasets" value="${name}" checked="${chosen.contains(name)}"> <bdi>${datasets.title(name)}</bdi></label>
  @endfor
  <small>${texts.get("account.only-hint")}</small>
</fieldset>
