@import com.fasterxml.jackson.databind.JsonNode
@param JsonNode application
@if(application.path("state").asText().equals("revoked"))
  @template.ui.badge(text = "revoked", tone = "bad")
@elseif(application.path("grants").isEmpty())
  @template.ui.badge(text = "no access")
@else
  @template.ui.badge(text = "active", tone = "good")
@endif
