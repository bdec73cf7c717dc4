@import io.craton.hsm.ops.api.backup.BackupApi
@import io.craton.hsm.ops.console.maintenance.BackupPages
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param BackupApi.Schedule schedule
!{long interval = schedule.intervalSeconds();}
@template.ui.dialog(frame = frame, label = interval == 0 ? "Schedule backups" : "Change the schedule", submit = "Save", action = "/backups/schedule",
    cli = "craton-admin backup schedule --help", content = @`
  @template.ui.select(label = "Make a backup", name = "intervalSeconds", options = BackupPages.intervals(interval),
      value = String.valueOf(interval == 0 ? 86_400 : interval))
  <div class="fields">
    @template.ui.field(label = "Newest backups kept", name = "keepCount", type = "number", value = String.valueOf(schedule.keepCount()), required = true)
    @template.ui.field(label = "Days kept", name = "keepDays", type = "number", value = String.valueOf(schedule.keepDays()), required = true)
  </div>
  <p>Backups that neither value keeps are deleted after each scheduled backup. If both are 0, none is deleted.</p>
  <details>
    <summary>Start time</summary>
    @template.ui.field(label = "Offset in seconds", name = "offsetSeconds", type = "number", value = String.valueOf(schedule.offsetSeconds()),
        hint = "From midnight UTC: with 7200, a daily backup starts at 02:00.")
  </details>
`)
