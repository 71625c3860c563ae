@import io.landfall.bot.state.dataset.Datasets
@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import java.time.Instant
@import java.util.TreeMap
@param Texts texts
@param Person person
@param Datasets datasets
@for(var each : new TreeMap<>(datasets.deleted()).entrySet())
  !{var mark = each.getValue();}
  @if(person.sees(each.getKey()) && mark.canBeUndone(Instant.now()))
    <form id="deleted-${each.getKey()}" class="message" data-send="/datasets/${each.getKey()}/delete" data-then="/">
      <bdi>${texts.get("deletion.deleted", mark.title())}</bdi>
      ${texts.get("deletion.until")} <time datetime="${texts.iso(mark.until())}">${texts.moment(mark.until())}</time>.
      <p class="actions"><button class="admins" name="undo" value="true">${texts.get("deletion.undo")}</button></p>
    </form>
  @endif
@endfor
