/*
 * A TLS 1.3 proxy with client certificates. Forwards a local TCP port to a fake gateway's Unix socket.
 *
 *   tls_front SOCKET DIRECTORY PORTFILE NAME [ANSWERS]
 *
 * DIRECTORY contains ca.pem, NAME.pem and NAME.key. The port is written to PORTFILE once connections are accepted. Each
 * connection is closed after ANSWERS replies.
 */
#include <arpa/inet.h>
#include <openssl/ssl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

static SSL_CTX *context;
static unsigned answers = ~0U;
static struct sockaddr_un gateway = {.sun_family = AF_UNIX};

/* Forwards available data from the client to the gateway. False at the end of the stream. */
static bool inwards(SSL *client, int to) {
    char data[16384];
    do {
        int n = SSL_read(client, data, sizeof data);
        if (n <= 0 || write(to, data, (size_t)n) != n) {
            return false;
        }
    } while (SSL_pending(client) > 0);
    return true;
}

static bool outwards(int from, SSL *client) {
    char data[16384];
    ssize_t n = read(from, data, sizeof data);
    return n > 0 && SSL_write(client, data, (int)n) == n;
}

static void *serve(void *accepted) {
    int fd = (int)(intptr_t)accepted;
    int behind = socket(AF_UNIX, SOCK_STREAM, 0);
    SSL *client = SSL_new(context);
    SSL_set_fd(client, fd);
    if (SSL_accept(client) == 1 && connect(behind, (struct sockaddr *)&gateway, sizeof gateway) == 0) {
        struct pollfd ends[] = {{.fd = fd, .events = POLLIN}, {.fd = behind, .events = POLLIN}};
        unsigned left = answers;
        while (left > 0 && poll(ends, 2, -1) > 0) {
            bool goes_on = (ends[0].revents == 0 || inwards(client, behind)) && (ends[1].revents == 0 || outwards(behind, client));
            left = goes_on ? left - (ends[1].revents != 0) : 0;
        }
    }
    SSL_free(client);
    close(behind);
    close(fd);
    return NULL;
}

static bool load(const char *directory, const char *name) {
    char certificate[256], key[256], authority[256];
    snprintf(certificate, sizeof certificate, "%s/%s.pem", directory, name);
    snprintf(key, sizeof key, "%s/%s.key", directory, name);
    snprintf(authority, sizeof authority, "%s/ca.pem", directory);
    context = SSL_CTX_new(TLS_server_method());
    SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION);
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, NULL);
    return SSL_CTX_load_verify_file(context, authority) == 1 && SSL_CTX_use_certificate_file(context, certificate, SSL_FILETYPE_PEM) == 1
        && SSL_CTX_use_PrivateKey_file(context, key, SSL_FILETYPE_PEM) == 1;
}

int main(int argc, char **argv) {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t size = sizeof address;
    signal(SIGPIPE, SIG_IGN);
    int server = socket(AF_INET, SOCK_STREAM, 0);
    answers = argc > 5 ? (unsigned)atoi(argv[5]) : answers;
    if (argc < 5 || !load(argv[2], argv[4]) || bind(server, (struct sockaddr *)&address, size) != 0
        || setsockopt(server, SOL_SOCKET, SO_REUSEPORT, &(int){1}, sizeof(int)) != 0 /* lets the test reserve the port */
        || listen(server, 64) != 0 || getsockname(server, (struct sockaddr *)&address, &size) != 0) {
        fprintf(stderr, "tls_front cannot start\n");
        return 1;
    }
    snprintf(gateway.sun_path, sizeof gateway.sun_path, "%s", argv[1]);
    FILE *file = fopen(argv[3], "w");
    fprintf(file, "%u\n", ntohs(address.sin_port));
    fclose(file);
    for (;;) {
        int fd = accept(server, NULL, NULL);
        pthread_t thread;
        if (fd >= 0 && pthread_create(&thread, NULL, serve, (void *)(intptr_t)fd) == 0) {
            pthread_detach(thread);
        }
    }
}
