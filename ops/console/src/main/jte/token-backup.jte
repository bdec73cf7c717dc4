@import io.craton.hsm.ops.api.token.TokenBackupApi
@import io.craton.hsm.ops.console.page.Frame
@import java.util.Map
@param Frame frame
@param TokenBackupApi.TokenBackup backup
!{String label = backup.label();}
@template.layout(frame = frame, lead = backup.words(), actions = @`
  @template.ui.action(frame = frame, label = "Download the backup", style = "primary", action = "/token-backups/" + backup.digest() + "/download",
      fields = Map.of("label", label), keepsPage = true)
`, content = @`
<div class="notice warn" role="status">
  <strong>Download it now. This page cannot be shown again.</strong>
  <p>${backup.shares().isEmpty() ? "Keep the passphrase apart from the file." : "The shares are stored nowhere. Give each to a different person."}</p>
  <p>If the download fails, keep this page open and try again. The node keeps the file for one hour.</p>
</div>
@for(int i = 1; i <= backup.shares().size(); i++)
  @template.ui.text(value = backup.shares().get(i - 1), what = "share " + i, file = label + ".token.share-" + i)
@endfor
`)
