@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.maintenance.Checklist
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param Checklist checklist
<section aria-labelledby="checklist">
  <div class="heading"><h2 id="checklist">Prepare for production</h2><span class="muted">${checklist.done()} of ${Checklist.STEPS} done</span></div>
  <ol class="checklist">
    @template.ui.step(title = "Protect the cluster key", done = checklist.isKeyProtected(),
        text = checklist.isKeyPlain() ? "Anyone with a copy of its file can decrypt disks and backups." : "A node still has it in plain text.", content = @`
      @if(checklist.isKeyPlain())
        @template.ui.needs(frame = frame, operation = AdminOperation.CLUSTER_KEY_PROTECT,
            content = @`@template.cluster-key-protection(frame = frame, plain = true)`)
      @else
        <a class="button quiet" href="/nodes/cluster-key">Show the key files</a>
      @endif
    `)
    @template.ui.step(title = "Make regular backups", done = checklist.hasBackups(),
        text = checklist.hasBackupProblem() ? "The last scheduled backup had a problem."
            : checklist.hasSchedule() ? "The scheduled backup has not finished yet." : "No backups are scheduled.", content = @`
      @if(checklist.hasSchedule())
        <a class="button quiet" href="/backups">Go to backups</a>
      @else
        @template.ui.needs(frame = frame, operation = AdminOperation.BACKUP_SCHEDULE_SET,
            content = @`@template.backup-schedule(frame = frame, schedule = checklist.backups().schedule())`)
      @endif
    `)
    @template.ui.step(title = "Add a second approver", done = checklist.hasSecondApprover(),
        text = "Some changes always need two security officers. Nobody can approve the first approver, so create that certificate on the first node."
            + " Then let both sign in once.", content = @`
      @template.ui.code(value = "sudo craton-hsm operator-certificate --roles security-officer,approver --pkcs12 NAME",
          what = "the command that creates an approver")
    `)
  </ol>
</section>
