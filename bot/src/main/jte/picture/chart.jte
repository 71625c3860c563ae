@import io.landfall.bot.page.picture.ChartOptions
@import io.landfall.bot.page.picture.PictureFrame
@import io.landfall.bot.text.Texts
@import io.landfall.bot.state.totals.Field
@import java.util.List
@import java.util.Map
@import java.util.Optional
@param Texts texts
@param PictureFrame frame
@param ChartOptions options
@param List<String> phases = List.of()
@param String phase = ""
@template.picture.frame(texts = texts, frame = frame, content = @`
  @template.picture.picker(texts = texts, name = "channel", title = texts.get("picture.channels"), ticked = options.ticked(),
      choices = options.channels().stream().map(channel -> Map.entry(channel.name(), channel.title())).toList())
  @if(options.category().isPresent())
    @template.picture.picker(texts = texts, name = "line", title = options.category().get().title(),
        choices = options.values().stream().map(value -> Map.entry(value, value.isBlank() ? texts.get("picture.empty") : value)).toList())
  @endif
  <div class="controls">
    @if(!options.categories().isEmpty())
      <label>${texts.get("picture.lines")}
        <select id="picture-lines" name="lines">
          <option value="">${texts.get("picture.one-line")}</option>
          @for(Field field : options.categories())
            <option value="${field.name()}" selected="${options.category().equals(Optional.of(field))}">${field.title()}</option>
          @endfor
        </select>
      </label>
    @endif
    @if(!phases.isEmpty())
      <label>${texts.get("picture.begin")}
        <select id="picture-phase" name="phase">
          <option value="">${texts.get("picture.begin-run")}</option>
          @for(String name : phases)<option value="${name}" selected="${name.equals(phase)}">${name}</option>@endfor
        </select>
      </label>
    @endif
    <div class="zoom">
      <button type="button" data-zoom="earlier" aria-label="${texts.get("picture.earlier")}">←</button>
      <button type="button" data-zoom="in" aria-label="${texts.get("picture.in")}">+</button>
      <button type="button" data-zoom="out" aria-label="${texts.get("picture.out")}">−</button>
      <button type="button" data-zoom="later" aria-label="${texts.get("picture.later")}">→</button>
      <button type="button" data-zoom="whole">${texts.get("picture.whole")}</button>
    </div>
  </div>
  @template.picture.canvas(texts = texts, axis = options.axis().kind().name(), title = options.axis().title())
  <p class="hint many-phases" hidden>${texts.get("picture.many-phases")}</p>
  <p class="hint">${texts.get("picture.hint")}</p>
`)
