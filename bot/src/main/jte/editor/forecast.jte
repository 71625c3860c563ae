@import io.landfall.bot.text.Texts
@import io.landfall.contract.dataset.DatasetContract
@import io.landfall.contract.internal.proposal.Forecast
@import io.landfall.contract.internal.proposal.Survey
@import java.time.YearMonth
@import java.util.TreeSet
@param Texts texts
@param DatasetContract contract
@param Survey survey
<section id="forecast" aria-labelledby="gives">
  <h2 id="gives">${texts.get("proposal.gives")}</h2>
  @if(survey.forecast().isEmpty())
    <p class="hint" role="status" data-keep data-key="${contract.sha256() + survey.stamp()}" data-forecast="/datasets/${contract.dataset()}/try">${texts.get("proposal.calculating")}</p>
  @else
    !{Forecast forecast = survey.forecast().get();}
    @if(forecast.files() > 0)
      <div class="wide" tabindex="0" role="region" aria-label="${texts.get("proposal.months")}">
        <table>
          <thead><tr>
            <th scope="col">${texts.get("proposal.month")}</th>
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
            @for(String month : new TreeSet<>(forecast.rows().keySet()))
              <tr>
                <th scope="row">${month.isEmpty() ? texts.get("proposal.undated") : texts.month(YearMonth.parse(month))}</th>
                <td>${texts.number(forecast.rows().get(month))}</td>
                @for(Forecast.Figure figure : forecast.figures())<td>@if(figure.months().containsKey(month))${texts.number(figure.months().get(month))}@endif</td>@endfor
              </tr>
            @endfor
          </tbody>
        </table>
      </div>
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
