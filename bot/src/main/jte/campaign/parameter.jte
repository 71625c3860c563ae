@param String name
@param String value
<%-- The name of a title line without a key is only its number. --%>
@if(!name.matches("\\d+"))<bdi class="hint">${name}</bdi> @endif<bdi>${value}</bdi>
