@import com.fasterxml.jackson.databind.JsonNode
@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.console.maintenance.BackupPages
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Listing
@param Frame frame
@param JsonNode report
@param Listing<JsonNode> list
!{JsonNode schedule = report.path("schedule");}
!{int keepCount = schedule.path("keepCount").asInt();}
!{int keepDays = schedule.path("keepDays").asInt();}
@template.layout(frame = frame, lead = "Encrypted copies of the whole cluster. To restore one, you also need the cluster key.", actions = @`
  @if(frame.may(AdminOperation.BACKUP_EXPIRE) && report.path("total").asInt() > 1)
    @template.ui.confirm(frame = frame, label = "Delete old", about = "backups", action = "/backups/expire", cli = "craton-admin backup expire --keep-count 10 --dry-run", loss = "Backups that neither value keeps are deleted permanently. The newest intact backup is always kept.", content = @`
      <div class="fields">
        @template.ui.field(label = "Backups to keep", name = "keepCount", type = "number", value = String.valueOf(keepCount == 0 ? 10 : keepCount), required = true)
        @template.ui.field(label = "Days to keep", name = "keepDays", type = "number", value = String.valueOf(keepDays), required = true)
      </div>
      @template.ui.check(label = "Only count them, and delete nothing", name = "dryRun")
    `)
  @endif
  @if(frame.may(AdminOperation.BACKUP_SCHEDULE_SET))
    @template.backup-schedule(frame = frame, schedule = schedule)
  @endif
  @if(frame.may(AdminOperation.BACKUP_CREATE))
    @template.ui.dialog(frame = frame, label = "Create a backup", style = "primary", action = "/backups/create", cli = "craton-admin backup create", content = @`
      <p>Node ${frame.node()} writes an encrypted backup of the cluster to its destination.</p>
    `)
  @endif
`, content = @`
  @if(schedule.path("intervalSeconds").asLong() == 0)
    <div class="notice warn" role="status">
      <strong>No backups are scheduled</strong>
      <p>Replication does not protect against a key that is deleted by mistake, or the loss of all nodes. An operator with the role cluster-admin can set a schedule.</p>
    </div>
  @endif
  <dl class="facts">
    @template.ui.fact(name = "Destination of " + report.path("node").asText(), content = @`<span class="details">${report.path("destination").asText()}</span>`)
    @template.ui.fact(name = "Schedule", value = BackupPages.interval(schedule.path("intervalSeconds").asLong()))
    @for(var line : report.path("progress"))
      @template.ui.fact(name = "In progress", value = line.asText())
    @endfor
    @if(schedule.has("next"))
      @template.ui.fact(name = "Next backup", content = @`@template.ui.time(frame = frame, at = schedule.path("next").asText())`)
    @endif
    @template.ui.fact(name = "Kept", value = keepCount + keepDays == 0 ? "All backups" : "The newest " + Math.max(1, keepCount) + (keepDays == 0 ? "" : ", and all of the last " + keepDays + " days"))
  </dl>
  @if(schedule.has("problem"))
    <p class="loss">The last scheduled backup had a problem. ${schedule.path("problem").asText()}.</p>
  @endif
  @if(report.path("backups").isEmpty())
    @template.ui.empty(title = "No backups", text = "To make them regularly, set a schedule.")
  @else
    <table class="stack" aria-label="Backups">
      <thead><tr><th scope="col">Created</th><th scope="col">Age</th><th scope="col" class="wide-only">Name</th><th scope="col" class="num">Bytes</th><th scope="col"><span class="unseen">Actions</span></th></tr></thead>
      <tbody>
        @for(JsonNode backup : list.rows())
          !{String name = backup.path("name").asText();}
          <tr>
            <th scope="row">@template.ui.time(frame = frame, at = backup.path("created").asText(), style = "second")</th>
            <td data-label="Age">${Format.ago(backup.path("created").asText())}</td>
            <td class="wide-only">@template.ui.code(value = name, shown = name, what = "the name " + name)</td>
            <td class="num" data-label="Bytes">${Format.count(backup.path("bytes").asLong())}</td>
            <td class="do">
              @if(frame.may(AdminOperation.BACKUP_VERIFY))
                @template.ui.action(frame = frame, label = "Verify", about = name, action = "/backups/" + name + "/verify")
              @endif
              @if(frame.may(AdminOperation.BACKUP_DOWNLOAD))
                @template.ui.action(frame = frame, label = "Download", about = name, action = "/backups/" + name + "/download")
              @endif
            </td>
          </tr>
        @endfor
      </tbody>
    </table>
    @template.ui.pager(list = list)
  @endif
  <details>
    <summary>Restore a backup</summary>
    <p>A cluster is restored in a shell on its stopped nodes. To check a file there first, run @template.ui.code(value = "sudo craton-hsm restore --config /etc/craton-hsm/node.conf --check FILE", what = "the command that checks a backup")</p>
    <p>To back up a single token, use <strong>Manage</strong> on its page. You can restore it while the cluster runs:</p>
    @template.ui.cli(command = "craton-admin token restore FILE")
  </details>
`)
