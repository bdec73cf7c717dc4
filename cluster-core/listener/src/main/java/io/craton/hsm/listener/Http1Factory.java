package io.craton.hsm.listener;

import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.internal.HttpConnection;

/**
 * HTTP/1.1 that limits the number of headers, and charges each to an anonymous connection as it is parsed. Short headers
 * hold thirty times their length, and no handler sees a request whose headers never end.
 */
final class Http1Factory extends HttpConnectionFactory {
    /** For the headers and trailers of one request together. */
    static final int MAX_FIELDS = 200;

    Http1Factory(HttpConfiguration http) {
        super(http);
    }

    @Override
    public Connection newConnection(Connector connector, EndPoint endPoint) {
        HttpConnection connection = new Charged(getHttpConfiguration(), connector, endPoint);
        connection.setTransferEncodingChunkMaxLength(getTransferEncodingChunkMaxLength());
        return configure(connection, connector, endPoint);
    }

    private static final class Charged extends HttpConnection {
        /** Used by one thread at a time. */
        private int fields;

        Charged(HttpConfiguration http, Connector connector, EndPoint endPoint) {
            super(http, connector, endPoint);
        }

        @Override
        protected RequestHandler newRequestHandler() {
            return new RequestHandler() {
                @Override
                public void startRequest(String method, String uri, HttpVersion version) {
                    fields = 0;
                    super.startRequest(method, uri, version);
                }

                @Override
                public void parsedHeader(HttpField field) {
                    chargeField();
                    super.parsedHeader(field);
                }

                @Override
                public void parsedTrailer(HttpField field) {
                    chargeField();
                    super.parsedTrailer(field);
                }
            };
        }

        private void chargeField() {
            if (++fields > MAX_FIELDS) {
                HttpsConnector.countLimitExceeded();
                throw new HttpException.RuntimeException(HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE_431);
            }
            var _ = ClientEndPoint.of(this).charge(ClientEndPoint.FIELD_BYTES);
        }
    }
}
