@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.key.KeyColumn
@import io.craton.hsm.ops.console.key.KeyFormat
@param Frame frame
@param JsonNode key
@param KeyColumn column
@if(column == KeyColumn.TYPE)
  ${key.path("algorithm").asText().isEmpty() ? "–" : key.path("algorithm").asText()}
@elseif(column == KeyColumn.ID)
  @if(key.path("id").asText().isEmpty())–@else@template.ui.code(value = key.path("id").asText(), what = "the ID", shown = Format.shortened(key.path("id").asText()))@endif
@elseif(column == KeyColumn.USAGE)
  ${key.path("usages").isEmpty() ? "–" : Format.joined(key.path("usages"))}
@elseif(column == KeyColumn.STATE)
  @if(key.has("keyType"))
    @template.ui.badge(text = KeyFormat.state(key), tone = KeyFormat.tone(key))
  @endif
@elseif(column == KeyColumn.VALID_UNTIL)
  ${key.path("validUntil").asText("–")}
@elseif(column == KeyColumn.CREATED)
  @template.ui.time(frame = frame, at = key.path("createdAt").asText(), style = "date", none = "not recorded")
  @if(key.has("createdBy")) by ${key.path("createdBy").asText()}@endif
@elseif(column == KeyColumn.LAST_USED)
  @template.ui.time(frame = frame, at = key.path("lastUsedAt").asText(), style = "ago", none = "–")
  @if(key.has("lastUsedBy")) by ${key.path("lastUsedBy").asText()}@endif
@else
  ${Format.count(key.path("uses").asLong())}
@endif
