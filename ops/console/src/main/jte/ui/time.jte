<%-- An instant in the operator's time zone, or "none" if it is null. Styles: minute, second, date, ago. --%>
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.time.Instant
@param Frame frame
@param Instant at
@param String style = "minute"
@param String none = "never"
!{String text = at == null ? none : switch (style) {
  case "ago" -> Format.ago(at);
  case "second" -> frame.times().second(at);
  case "date" -> frame.times().date(at);
  default -> frame.times().minute(at);
};}
@if(at == null)<span class="muted">${text}</span>@else<time datetime="${at.toString()}" title="${frame.times().full(at)}">${text}</time>@endif