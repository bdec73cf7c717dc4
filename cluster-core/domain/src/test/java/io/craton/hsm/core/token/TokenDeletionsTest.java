package io.craton.hsm.core.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.rules.KeyDriver;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A deleted token keeps everything, shows nothing, and holds its slot. */
final class TokenDeletionsTest {

    private static final KeyUser OPERATOR = new KeyUser("anne", true);
    private static final long WEEK = TimeUnit.DAYS.toMillis(7);

    private final KeyDriver token = new KeyDriver();
    private final ObjectHandle web = token.create(OPERATOR, "web", "first");
    private final TokenState.Identity identity = token.state().identity().orElseThrow();
    private final ApplicationId application = token.state().applications().firstKey();
    private final RequestId request = new RequestId(application, 1_000);
    private final TokenCommand delete = new TokenCommand.DeleteToken(
            identity.serial(),
            new TokenDeletion(
                    request,
                    new UserAndTime(OPERATOR, token.nowMillis()),
                    token.nowMillis() + WEEK,
                    List.of(),
                    List.of()));
    private final TokenCommand undelete = new TokenCommand.UndeleteToken(identity.serial(), identity.label(), request);
    private final TokenCommand purge = new TokenCommand.PurgeToken(identity.serial(), request);

    private void delete() {
        token.done(new TokenCommand.EvictApplication(application, request));
        assertThat(token.done(delete)).isEqualTo(Result.NOTHING);
    }

    @Test
    void comesBackAsItWas() {
        TokenState before = token.state();
        assertThat(token.done(delete)).isEqualTo(Decision.refused(Fault.SESSION_EXISTS));
        delete();
        token.restart();

        assertThat(token.state().identity()).isEmpty();
        assertThat(token.state().hasDataKey()).isFalse();
        assertThat(token.change(OPERATOR, web, new KeyChange.Destroy(true))).isInstanceOf(Decision.Refused.class);

        token.done(undelete);
        assertThat(token.state().identity()).contains(identity);
        assertThat(token.state().stored()).isEqualTo(before.stored());
        assertThat(token.state().stamp()).isGreaterThan(before.stamp());
    }

    @Test
    void noOtherTokenTakesItsSlot() {
        delete();
        TokenEvent.Cause cause = new TokenEvent.Cause(request, 0);
        WrappedSecret pin = identity.soPin().wrapped();
        Object prohibited = Decision.refused(Fault.ACTION_PROHIBITED);

        assertThat(token.done(new TokenCommand.InitializeToken(cause, true, "next", "01", pin)))
                .isEqualTo(prohibited);
        assertThat(token.done(new TokenCommand.CreateToken(
                        cause, "", "next", "01", 0, pin, pin, Optional.empty(), Optional.empty())))
                .isEqualTo(prohibited);
        assertThat(TokenRestore.decide(token.state(), new TokenEvent.Restoring(request, new RestoreStep.Begin(1)), web))
                .isEqualTo(prohibited);
        assertThat(token.done(new TokenCommand.OpenSession(cause, true, "n1")))
                .isEqualTo(Decision.refused(Fault.TOKEN_NOT_INITIALIZED));
    }

    @Test
    void isErasedWhenItsTimeIsUpByAClockThatIsAgreed() {
        delete();
        token.advance(WEEK - 1);
        assertThat(TokenDeletions.eraseDue(token.state(), token.clock())).isEqualTo(Decision.unchanged());
        token.advance(1);
        assertThat(TokenDeletions.eraseDue(token.state(), new KeyClock(token.nowMillis(), false, 0)))
                .isEqualTo(Decision.unchanged());

        token.done(TokenDeletions.eraseDue(token.state(), token.clock()));

        assertThat(token.state().occupant()).isEmpty();
        assertThat(token.state().stored()).isEmpty();
        assertThat(token.done(undelete)).isEqualTo(Decision.refused(Fault.ACTION_PROHIBITED));
    }

    @Test
    void aPurgeErasesOnlyTheDeletedTokenThatItNames() {
        assertThat(token.done(purge)).isEqualTo(Decision.refused(Fault.ACTION_PROHIBITED));
        delete();
        assertThat(token.done(new TokenCommand.PurgeToken("another", request)))
                .isEqualTo(Decision.refused(Fault.ARGUMENTS_BAD));

        token.done(purge);

        assertThat(token.state().stored()).isEmpty();
    }
}
