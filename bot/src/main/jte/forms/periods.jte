@import io.landfall.bot.state.person.Person
@import io.landfall.bot.text.Texts
@import io.landfall.contract.internal.history.CalendarPeriod
@import java.util.List
@param Texts texts
@param Person person
@param String dataset
@param String form
@param List<CalendarPeriod> periods
@template.layout(texts = texts, person = person, title = texts.get("reports"), content = @`
  @if(!periods.isEmpty())
    <div id="report-periods" class="actions">
      ${texts.get("forms.for-period")}
      @for(CalendarPeriod period : periods)
        <form data-send="/reports" data-key="${period.id()}" data-wait="${texts.get("forms.filling")}">
          <input type="hidden" name="dataset" value="${dataset}">
          <input type="hidden" name="form" value="${form}">
          <input type="hidden" name="from" value="${period.first().toString()}">
          <input type="hidden" name="to" value="${period.last().toString()}">
          <button>${texts.said(period.inWords())}</button>
        </form>
      @endfor
    </div>
  @endif
`)
