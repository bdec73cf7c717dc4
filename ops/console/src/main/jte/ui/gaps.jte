<%-- Says why a result may be incomplete. --%>
@import java.util.List
@param List<String> gaps
@for(String gap : gaps)
  <p>@template.ui.badge(text = "incomplete", tone = "warn") ${gap}</p>
@endfor
