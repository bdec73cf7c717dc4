@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.key.KeyLimitView
@import io.craton.hsm.ops.console.key.KeyFormat
@import io.craton.hsm.ops.console.key.ShownKey
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Map
@import java.util.stream.Stream
@param Frame frame
@param ShownKey shown
@param KeyLimitView view
@param boolean loggedIn
!{List<String> unlimited = view.unlimited();}
!{List<String> operations = Stream.of(view.limits().stream().map(KeyLimitView.LimitEntry::operation), unlimited.stream(),
    Stream.ofNullable(view.oneTimeKeys()).map(it -> "sign")).flatMap(it -> it).distinct().flatMap(name -> Stream.of(name, name)).toList();}
!{boolean isBlocked = view.limits().stream().anyMatch(KeyLimitView.LimitEntry::blocked);}
!{boolean mayRemove = loggedIn && frame.may(AdminOperation.KEY_LIMIT_REMOVE);}
@if(view.oneTimeKeys() != null)
  !{KeyLimitView.OneTimeKeys leaves = view.oneTimeKeys();}
  <p>This key has made ${KeyFormat.count(leaves.used())} of its ${KeyFormat.count(leaves.max())} signatures.
  @if(leaves.blocked())
    <strong>It was restored and can never sign again.</strong> Replace it with a new key.
  @else
    Nobody can change this limit.
  @endif
  </p>
@endif
@if(isBlocked)
  <p><strong>This key was restored, so its counts may be too low.</strong> A blocked operation is refused until you set its counts.</p>
@endif
@if(!view.limits().isEmpty())
  <table class="stack">
    <thead><tr>
      <th scope="col">Operation</th><th scope="col">Status</th><th scope="col" class="num">Limit</th><th scope="col" class="num">Used</th>
      <th scope="col" class="num">Reserved</th><th scope="col" class="num">Left</th>@if(mayRemove)<th scope="col"><span class="unseen">Actions</span></th>@endif
    </tr></thead>
    <tbody>
    @for(KeyLimitView.LimitEntry limit : view.limits())
      !{String operation = limit.operation();}
      !{String period = limit.period();}
      !{String name = operation + (period.equals("day") ? ", per day" : ", in total");}
      <tr>
        <th scope="row">${name}</th>
        !{String status = limit.blocked() ? "Blocked" : limit.left() == 0 ? "Reached" : "Available";}
        <td data-label="Status">@template.ui.badge(text = status, tone = limit.blocked() ? "bad" : limit.left() == 0 ? "warn" : "good")</td>
        <td class="num" data-label="Limit">${Format.count(limit.max())}</td>
        <td class="num" data-label="Used">${Format.count(limit.used())}</td>
        <td class="num" data-label="Reserved">${Format.count(limit.reserved())}</td>
        <td class="num" data-label="Left">${Format.count(limit.left())}</td>
        @if(mayRemove)
          <td class="do">@template.ui.confirm(frame = frame, label = "Remove", about = "the limit " + name, action = shown.forms() + "/limits/remove",
              loss = "Uses without a limit are not counted, and a key without limits may be copied or wrapped.",
              cli = "craton-admin key limit remove" + shown.selection() + " --operation " + operation + " --period " + period,
              fields = Map.of("operation", operation, "period", period))</td>
        @endif
      </tr>
    @endfor
    </tbody>
  </table>
  <p class="muted small">Days are in UTC. Reserved uses are held by a node that is busy or unreachable.@if(!unlimited.isEmpty()) No limit:
    ${String.join(", ", unlimited)}.@endif</p>
@elseif(view.oneTimeKeys() == null)
  @template.ui.empty(title = "No usage limits", text = "A limit is the maximum number of operations with this key in the whole cluster, in total or per day.")
@endif
@if(loggedIn && !operations.isEmpty() && frame.may(AdminOperation.KEY_LIMIT_SET))
  @template.ui.dialog(frame = frame, label = isBlocked ? "Unblock or set limit" : "Set limit", style = "primary", action = shown.forms() + "/limits",
      cli = "craton-admin key limit set" + shown.selection() + " --operation " + operations.getFirst() + " --total 1000", content = @`
    <p class="muted">Empty fields stay as they are. A key with a limit on a single operation cannot be copied, wrapped or read.</p>
    @template.ui.select(label = "Operation", name = "operation", options = operations)
    <div class="fields">
      @template.ui.field(label = "Limit in total", name = "total", pattern = "0|[1-9][0-9]{0,15}", hint = "Includes the uses counted so far.")
      @template.ui.field(label = "Limit per day", name = "perDay", pattern = "0|[1-9][0-9]{0,15}", hint = "Days are in UTC.")
    </div>
    @if(isBlocked)
      <div class="fields">
        @template.ui.field(label = "Uses in total", name = "used", pattern = "0|[1-9][0-9]{0,15}", hint = "Can never be lowered again.")
        @template.ui.field(label = "Uses today", name = "usedToday", pattern = "0|[1-9][0-9]{0,15}", hint = "Required for a daily limit.")
      </div>
    @endif
  `)
@endif
