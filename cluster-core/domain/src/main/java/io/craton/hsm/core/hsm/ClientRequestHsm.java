package io.craton.hsm.core.hsm;

import io.craton.hsm.core.fault.Outcome;

/** Makes every call a part of one {@link ClientRequest}. */
final class ClientRequestHsm extends ForwardingHsm {
    private final ClientRequest client;

    private ClientRequestHsm(HsmService next, ClientRequest client) {
        super(next);
        this.client = client;
    }

    static HsmService inFrontOf(HsmService next, ClientRequest client) {
        return new ClientRequestHsm(next, client);
    }

    @Override
    public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
        return next.ask(call.partOf(client), request);
    }
}
