@import io.landfall.bot.state.selection.RowSelection
@param RowSelection selection
@for(var kept : selection.parameters())<input type="hidden" name="${kept.getKey()}" value="${kept.getValue()}">@endfor
