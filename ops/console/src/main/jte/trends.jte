@import io.craton.hsm.ops.api.cluster.ClusterApi
@import io.craton.hsm.ops.api.inventory.UsageView
@import io.craton.hsm.ops.api.token.TokenApi
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@import java.util.Optional
@param Frame frame
@param Optional<ClusterApi.TrafficView> traffic
@param Optional<UsageView> usage
@param Optional<TokenApi.Slots> slots
!{List<UsageView.BusyKey> keys = usage.map(UsageView::keys).orElse(List.of());}
!{List<UsageView.BusyUser> users = usage.map(UsageView::applications).orElse(List.of());}
!{String unused = usage.isEmpty() ? "The statistics are unavailable." : "No key was used.";}
@template.charts(frame = frame, traffic = traffic)
<div class="thirds">
  <section class="card" aria-labelledby="busiest-keys">
    <h3 id="busiest-keys">Busiest keys <span class="muted small">uses since yesterday</span></h3>
    @if(keys.isEmpty())
      <p class="muted">${unused}</p>
    @else
      <ol class="ranking">
        @for(UsageView.BusyKey key : keys)
          <li>
            <span>
              @if(frame.may(Frame.Section.OBJECTS))<a href="/slots/${key.slot()}/keys/${key.key()}">${key.title()}</a>@else${key.title()}@endif
              <small class="muted">${key.token()}</small>
            </span>
            <span>${Format.count(key.uses())}</span>
            <progress aria-hidden="true" value="${key.uses()}" max="${keys.getFirst().uses()}"></progress>
          </li>
        @endfor
      </ol>
    @endif
  </section>
  <section class="card" aria-labelledby="busiest-applications">
    <h3 id="busiest-applications">Busiest applications <span class="muted small">uses since yesterday</span></h3>
    @if(users.isEmpty())
      <p class="muted">${unused}</p>
    @else
      <ol class="ranking">
        @for(UsageView.BusyUser user : users)
          <li>
            <span>${Format.user(user.kind(), user.name())} @if(user.kind().equals("operator"))<small class="muted">operator</small>@endif</span>
            <span>${Format.count(user.uses())}</span>
            <progress aria-hidden="true" value="${user.uses()}" max="${users.getFirst().uses()}"></progress>
          </li>
        @endfor
      </ol>
    @endif
  </section>
  @template.token-problems(slots = slots)
</div>
