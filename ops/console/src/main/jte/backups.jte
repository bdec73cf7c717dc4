@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.backup.BackupApi
@import io.craton.hsm.ops.console.maintenance.BackupPages
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@param Frame frame
@param BackupApi.BackupList report
@param Listing<BackupApi.StoredBackup> list
!{BackupApi.Schedule schedule = report.schedule();}
!{int keepCount = schedule.keepCount();}
!{int keepDays = schedule.keepDays();}
@template.layout(frame = frame, lead = "Encrypted copies of the whole cluster. To restore one, you also need the cluster key.", actions = @`
  @if(frame.may(AdminOperation.BACKUP_EXPIRE) && report.total() > 1)
    @template.ui.confirm(frame = frame, label = "Delete old", about = "backups", action = "/backups/expire",
        cli = "craton-admin backup expire --keep-count 10 --dry-run",
        loss = "Backups that neither value keeps are deleted permanently. The newest intact backup is always kept.", content = @`
      <div class="fields">
        @template.ui.field(label = "Backups to keep", name = "keepCount", type = "number",
            value = String.valueOf(keepCount == 0 ? 10 : keepCount), required = true)
        @template.ui.field(label = "Days to keep", name = "keepDays", type = "number", value = String.valueOf(keepDays), required = true)
      </div>
      @template.ui.check(label = "Only count them, and delete nothing", name = "dryRun")
    `)
  @endif
  @if(frame.may(AdminOperation.BACKUP_SCHEDULE_SET))
    @template.backup-schedule(frame = frame, schedule = schedule)
  @endif
  @template.ui.dialog(frame = frame, requires = AdminOperation.BACKUP_CREATE, label = "Create a backup", style = "primary", action = "/backups/create",
      cli = "craton-admin backup create", content = @`
    <p>Node ${frame.node()} writes an encrypted backup of the cluster to its destination.</p>
  `)
`, content = @`
  @if(schedule.intervalSeconds() == 0)
    <div class="notice warn" role="status">
      <strong>No backups are scheduled</strong>
      <p>Replication does not protect against a key that is deleted by mistake, or the loss of all nodes. An operator with the role cluster-admin can set
        a schedule.</p>
    </div>
  @endif
  <dl class="facts">
    @template.ui.fact(name = "Destination of " + report.node(), content = @`<span class="details">${report.destination()}</span>`)
    @template.ui.fact(name = "Schedule", value = BackupPages.interval(schedule.intervalSeconds()))
    @for(String line : report.progress())
      @template.ui.fact(name = "In progress", value = line)
    @endfor
    @if(schedule.next() != null)
      @template.ui.fact(name = "Next backup", content = @`@template.ui.time(frame = frame, at = schedule.next())`)
    @endif
    @template.ui.fact(name = "Kept",
        value = keepCount + keepDays == 0 ? "All backups"
            : "The newest " + Math.max(1, keepCount) + (keepDays == 0 ? "" : ", and all of the last " + keepDays + " days"))
  </dl>
  @if(schedule.problem() != null)
    <p class="loss">The last scheduled backup had a problem. ${schedule.problem()}.</p>
  @endif
  @if(report.backups().isEmpty())
    @template.ui.empty(title = "No backups", text = "To make them regularly, set a schedule.")
  @else
    @template.ui.table(pages = list, label = "Backups", columns = Columns.of("Created", "Age").wideOnly("Name").numeric("Bytes").actions(), content = @`
      @for(BackupApi.StoredBackup backup : list.rows())
        !{String name = backup.name();}
        <tr>
          <th scope="row">@template.ui.time(frame = frame, at = backup.created(), style = "second")
            @if(backup.missingKeys() != null && !backup.missingKeys().isEmpty())
              @template.ui.badge(text = "needs another cluster key", tone = "warn")
            @endif
          </th>
          <td data-label="Age">${Format.ago(backup.created())}</td>
          <td class="wide-only">@template.ui.code(value = name, shown = name, what = "the name " + name)</td>
          <td class="num" data-label="Bytes">${Format.count(backup.bytes())}</td>
          <td class="do">
            @template.ui.action(frame = frame, requires = AdminOperation.BACKUP_VERIFY, label = "Verify", about = name, action = "/backups/" + name + "/verify")
            @template.ui.action(frame = frame, requires = AdminOperation.BACKUP_DOWNLOAD, label = "Download", about = name,
                action = "/backups/" + name + "/download")
          </td>
        </tr>
      @endfor
    `)
    @if(report.total() > report.backups().size())
      <p class="muted">These are the newest ${Format.count(report.backups().size())} of ${Format.count(report.total())} backups.</p>
    @endif
  @endif
  <details>
    <summary>Restore a backup</summary>
    <p>A cluster is restored in a shell on its stopped nodes. To check a file there first, run
      @template.ui.code(value = "sudo craton-hsm restore --config /etc/craton-hsm/node.conf --check FILE", what = "the command that checks a backup")</p>
    <p>To back up a single token, use <strong>Manage</strong> on its page. You can restore it while the cluster runs:</p>
    @template.ui.cli(command = "craton-admin token restore FILE")
  </details>
`)
