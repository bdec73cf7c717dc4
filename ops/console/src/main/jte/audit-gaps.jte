<%-- Says why records may be missing from an answer. --%>
@import java.util.List
@param List<String> gaps
@for(String gap : gaps)
  <p>@template.ui.badge(text = "incomplete", tone = "warn") ${gap}</p>
@endfor
