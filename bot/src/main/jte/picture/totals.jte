@import io.landfall.bot.state.totals.Field
@import io.landfall.bot.page.picture.BarRows
@import io.landfall.bot.page.picture.PictureFrame
@import io.landfall.bot.page.picture.Totals
@import io.landfall.bot.text.Texts
@import io.landfall.contract.message.Message
@import java.time.YearMonth
@import java.util.List
@import java.util.Optional
@param Texts texts
@param PictureFrame frame
@param Totals totals
@param BarRows rows
@param Optional<String> spellings
@param List<Message> remarks
@template.picture.frame(texts = texts, frame = frame, content = @`
  <div class="controls">
    @if(!totals.numbers().isEmpty())
      <label>${texts.get("picture.sum")}
        <select id="picture-sum" name="sum">
          <option value="">${texts.get("picture.rows")}</option>
          @for(Field field : totals.numbers())
            <option value="${field.name()}" selected="${totals.number().equals(Optional.of(field))}">${field.title()}</option>
          @endfor
        </select>
      </label>
    @endif
    @if(totals.summed().units().isMixed())
      <label>${texts.get("overview.unit")}
        <select id="picture-unit" name="unit">@template.units(texts = texts, units = totals.summed().units(), chosen = totals.unit())</select>
      </label>
    @endif
    @if(totals.categories().size() > 1)
      <label>${texts.get("picture.by")}
        <select id="picture-by" name="by">
          @for(Field field : totals.categories())
            <option value="${field.name()}" selected="${totals.category().equals(Optional.of(field))}">${field.title()}</option>
          @endfor
        </select>
      </label>
    @endif
    @if(totals.category().isPresent() && totals.byMonth().filter(months -> months.shown().size() > 1).isPresent())
      <label>${texts.get("picture.categories-in")}
        <select id="picture-month" name="month">
          <option value="">${texts.get("picture.all-months")}</option>
          @for(Totals.Bar month : totals.byMonth().get().shown())
            @if(!month.label().isEmpty())
              <option value="${month.label()}" selected="${month.label().equals(totals.month())}">${texts.month(YearMonth.parse(month.label()))}</option>
            @endif
          @endfor
        </select>
      </label>
    @endif
  </div>
  @template.remarks(texts, remarks)
  @for(Message hint : totals.summed().hints())<p class="hint"><bdi>${texts.said(hint)}</bdi></p>@endfor
  <div class="sums">
    @if(totals.byMonth().isPresent())
      @template.picture.bars(texts = texts, title = texts.get("picture.month"), number = totals.title(), bars = totals.byMonth().get(), rows = rows)
    @endif
    @if(totals.byCategory().isPresent())
      @template.picture.bars(texts = texts, title = totals.category().map(Field::title).orElse(texts.get("picture.by")),
          number = totals.title(), bars = totals.byCategory().get(), rows = rows.ofCategories(totals))
    @endif
  </div>
  @if(spellings.isPresent())<p class="senders"><a href="${spellings.get()}">${texts.get("grid.spellings")}: <bdi>${totals.category().orElseThrow().title()}</bdi></a></p>@endif
`)
