@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.internal.proposal.Forecast
@import io.landfall.contract.internal.proposal.Survey
@import io.landfall.drafting.value.AmountHeaders
@import java.time.YearMonth
@import java.util.Set
@import java.util.TreeSet
@param Texts texts
@param DatasetContract contract
@param Survey survey
@param boolean isRecording
<section id="forecast" aria-labelledby="gives">
  <h2 id="gives">${texts.get("proposal.gives")}</h2>
  @if(survey.forecast().isEmpty())
    <p class="hint" role="status" data-keep data-key="${contract.sha256() + survey.stamp()}" data-forecast="/datasets/${contract.dataset()}/try">${texts.get("proposal.calculating")}</p>
  @else
    !{Forecast forecast = survey.forecast().get(); boolean hasMonths = forecast.rows().keySet().stream().anyMatch(month -> !month.isEmpty());}
    @if(forecast.files() > 0)
      @if(!forecast.figures().isEmpty() && !AmountHeaders.candidates(contract).isEmpty())<p id="candidates" class="hint">${texts.get("proposal.candidates")}</p>@endif
      <div class="wide" tabindex="0" role="region" aria-label="${texts.get("proposal.months")}">
        <table>
          <thead><tr>
            @if(hasMonths)<th scope="col">${texts.get("proposal.month")}</th>@else<td></td>@endif
            <th scope="col">${texts.get("proposal.count")}</th>
            @for(Forecast.Figure figure : forecast.figures())
              <th scope="col"><bdi>${contract.titleOf(figure.column())}@if(!figure.unit().isEmpty()), ${figure.unit()}@endif</bdi></th>
            @endfor
          </tr></thead>
          <tbody>
            <tr class="all">
              <th scope="row">${texts.get("proposal.all")}</th>
              <td>${texts.number(forecast.allRows())}</td>
              @for(Forecast.Figure figure : forecast.figures())<td>${figure.total().map(texts::number).orElse("")}</td>@endfor
            </tr>
            @for(String month : hasMonths ? new TreeSet<>(forecast.rows().keySet()) : Set.<String>of())
              <tr>
                <th scope="row">${month.isEmpty() ? texts.get("proposal.undated") : texts.month(YearMonth.parse(month))}</th>
                <td>${texts.number(forecast.rows().get(month))}</td>
                @for(Forecast.Figure figure : forecast.figures())<td>@if(figure.months().containsKey(month))${texts.number(figure.months().get(month))}@endif</td>@endfor
              </tr>
            @endfor
          </tbody>
        </table>
      </div>
      @if(!hasMonths && forecast.allRows() > 0 && !isRecording)<p id="no-months" class="hint">${texts.get("proposal.no-months")}</p>@endif
      @if(forecast.figures().stream().map(Forecast.Figure::column).distinct().count() < forecast.figures().size())
        <p id="by-unit" class="hint">${texts.get("proposal.by-unit")}</p>
      @endif
    @endif
    <p class="outdated">${texts.get("proposal.outdated")}</p>
    @if(forecast.files() < survey.paths().size())
      <p class="incomplete">${forecast.files() == 0 ? texts.get("proposal.too-large") : texts.get("proposal.newest", forecast.files(), survey.paths().size())}</p>
    @endif
    @if(forecast.rejected() > 0)<p>${texts.get("proposal.rejected", forecast.rejected())}</p>@endif
    @template.editor.remarks("amber", texts.get("proposal.amber", forecast.amber().size()), texts, forecast.amber())
    @template.editor.remarks("lacking", texts.get("proposal.lacking", forecast.lacking().size()), texts, forecast.lacking())
  @endif
  @template.editor.remarks("unfit", texts.get("proposal.unfit", survey.unfit().size()), texts, survey.unfit())
</section>
