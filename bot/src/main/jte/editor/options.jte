@import java.util.Map
@param Map<String, String> choices
@param String chosen
@for(Map.Entry<String, String> choice : choices.entrySet())
  @if(choice.getKey().isEmpty())
    <option value="">${choice.getValue()}</option>
  @else
    <option value="${choice.getKey()}" selected="${choice.getKey().equals(chosen)}">${choice.getValue()}</option>
  @endif
@endfor
