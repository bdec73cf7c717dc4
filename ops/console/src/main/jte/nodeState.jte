@import com.fasterxml.jackson.databind.JsonNode
@param JsonNode node
@if(node.path("sealed").asBoolean())
  @template.ui.badge(text = "sealed", tone = "bad")
@elseif(!node.path("answers").asBoolean())
  @template.ui.badge(text = "unreachable", tone = "bad")
@elseif(node.path("draining").asBoolean())
  @template.ui.badge(text = "drained", tone = "warn")
@elseif(!node.path("serving").asBoolean())
  @template.ui.badge(text = "not serving", tone = "warn")
@elseif(node.path("recovering").asBoolean())
  @template.ui.badge(text = "recovering", tone = "warn")
@else
  @template.ui.badge(text = "serving", tone = "good")
@endif
