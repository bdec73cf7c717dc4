@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Map
@param Frame frame
@param JsonNode backup
!{String label = backup.path("label").asText();}
@template.layout(frame = frame, lead = backup.path("words").asText(), actions = @`
  @template.ui.action(frame = frame, label = "Download the backup", style = "primary", action = "/token-backups/" + backup.path("digest").asText() + "/download", fields = Map.of("label", label))
`, content = @`
<div class="notice warn" role="status">
  <strong>Download it now. This page cannot be shown again.</strong>
  <p>${backup.path("shares").isEmpty() ? "Keep the passphrase apart from the file." : "The shares are stored nowhere. Give each to a different person."}</p>
</div>
@for(int i = 1; i <= backup.path("shares").size(); i++)
  @template.ui.text(value = backup.path("shares").path(i - 1).asText(), what = "share " + i, file = label + ".token.share-" + i)
@endfor
`)
