@import io.landfall.bot.page.form.PreviewView
@import io.landfall.bot.page.form.PlanPreview
@import io.landfall.bot.text.Texts
@import io.landfall.contract.form.saved.ReportPeriod
@import io.landfall.contract.form.saved.ReportPlan
@import java.util.List
@import java.util.Optional
@param Texts texts
@param String title
@param ReportPeriod days
@param Optional<PreviewView> shown
<h3><bdi>${title}</bdi></h3>
@if(days.from().isPresent() || days.to().isPresent())
  <p class="hint">${days.from().map(texts::day).orElse("")} … ${days.to().map(texts::day).orElse("")}</p>
@endif
@if(shown.isEmpty())
  <p class="empty">${texts.get("forms.no-rows")}</p>
@else
  !{PreviewView view = shown.get(); List<PreviewView.Point> points = view.points(); double zero = view.zero();}
  @for(var subtitle : view.plan().subtitles(view.contract()))<p><bdi>${view.texts().said(subtitle)}</bdi></p>@endfor
  @if(view.plan().filter().isPresent())
    <datalist id="filter-values">@for(String value : view.choices())<option value="${value}"></option>@endfor</datalist>
    @if(view.length() == 0)<p class="empty">${texts.get("forms.none-chosen")}</p>@endif
  @endif
  @if(!points.isEmpty())
    <figure aria-hidden="true">
      <figcaption><bdi>${view.figures().get(view.plan().leadingFigure())}</bdi></figcaption>
      <svg viewBox="0 0 ${points.size()} 100" preserveAspectRatio="none">
        @for(int i = 0; i < points.size(); i++)
          !{double y = points.get(i).y(); int before = Math.max(0, i - 1);}
          @if(view.plan().chart() == ReportPlan.Chart.COLUMNS)
            <rect x="${i + 0.25}" width="0.5" y="${Math.min(y, zero)}" height="${Math.abs(y - zero)}"></rect>
          @else
            <line x1="${before + 0.5}" y1="${points.get(before).y()}" x2="${i + 0.5}" y2="${y}"></line>
          @endif
        @endfor
      </svg>
      !{boolean areFew = points.size() <= ReportPlan.MAX_DRAWN;}
      <div class="${areFew ? "ticks" : "ticks ends"}">
        @for(PreviewView.Point point : areFew ? points : List.of(points.get(0), points.get(points.size() - 1)))<bdi>${point.name()}</bdi>@endfor
      </div>
    </figure>
  @endif
  @for(var warning : view.preview().warnings())<p class="message warning"><bdi>${texts.said(warning)}</bdi></p>@endfor
  @if(view.length() > PlanPreview.MAX_LINES)
    <p class="message">${texts.get("forms.too-long", PlanPreview.MAX_LINES)}</p>
  @elseif(view.length() > PreviewView.MAX_SHOWN)
    <p class="hint">${texts.get("forms.first", PreviewView.MAX_SHOWN, view.length())}</p>
  @endif
  @if(view.hiddenPeriods() > 0)<p class="hint">${texts.get("forms.more-periods", view.hiddenPeriods())}</p>@endif
  <div class="wide" tabindex="0" role="region" aria-label="${texts.get("forms.preview")}">
    <table>
      <thead><tr><th scope="col"><bdi>${view.groups()}</bdi></th>@for(String figure : view.headers())<th scope="col" class="number"><bdi>${figure}</bdi></th>@endfor</tr></thead>
      <tbody>
        @for(PreviewView.Shown row : view.rows())
          <tr class="${row.kind()}"><td><bdi>${row.name()}</bdi></td>@for(String figure : row.figures())<td class="number">${figure}</td>@endfor</tr>
        @endfor
      </tbody>
      <tfoot>
        @for(PreviewView.Shown total : view.totals())
          <tr class="group"><td><bdi>${total.name()}</bdi></td>@for(String figure : total.figures())<td class="number">${figure}</td>@endfor</tr>
        @endfor
      </tfoot>
    </table>
  </div>
@endif
