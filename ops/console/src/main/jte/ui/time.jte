<%-- An ISO 8601 instant in the operator's time zone. Styles: minute, second, date, ago. --%>
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param String at
@param String style = "minute"
@param String none = "never"
@if(at == null || at.isEmpty() || at.equals("null"))<span class="muted">${none}</span>@else<time datetime="${at}" title="${frame.times().full(at)}">${switch (style) { case "ago" -> Format.ago(at); case "second" -> frame.times().second(at); case "date" -> frame.times().date(at); default -> frame.times().minute(at); }}</time>@endif