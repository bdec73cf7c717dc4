/*
 * Delays the IPv4 packets between nodes, on kernels without netem too.
 *
 *   delay_line PREFIX NODES MICROSECONDS
 *
 * Creates the tun devices PREFIX1 to PREFIXn and prints "ready". A packet that arrives on any of them leaves through
 * the one whose number is the last byte of its destination, MICROSECONDS later, give or take a tenth. As on a real
 * link, the packets between two nodes keep their order. The program ends with its standard input.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

#define MAX_NODES 16
#define MTU 1500
#define IPV4_HEADER_BYTES 20
/* Further packets are dropped. */
#define MAX_QUEUED 20000
#define SECOND 1000000000LL

struct packet {
    struct packet *next;
    long long due;
    size_t length;
    unsigned char bytes[];
};

/* Indexed by the numbers of the sender and the receiver. */
static struct link {
    struct packet *first;
    struct packet *last;
} links[MAX_NODES + 1][MAX_NODES + 1];

/* Standard input, then the device of each node. */
static struct pollfd files[MAX_NODES + 1] = {{.fd = STDIN_FILENO, .events = POLLIN}};
static int nodes;
static int queued;

static long long now_nanos(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * SECOND + now.tv_nsec;
}

static int create_device(const char *prefix, int node) {
    struct ifreq request = {.ifr_flags = IFF_TUN | IFF_NO_PI};
    snprintf(request.ifr_name, sizeof request.ifr_name, "%s%d", prefix, node);
    int file = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
    if (file < 0 || ioctl(file, TUNSETIFF, &request) < 0) {
        perror(request.ifr_name);
        exit(1);
    }
    return file;
}

static void receive(int from, long long delay) {
    unsigned char bytes[MTU];
    for (ssize_t length; (length = read(files[from].fd, bytes, sizeof bytes)) >= IPV4_HEADER_BYTES;) {
        int to = bytes[IPV4_HEADER_BYTES - 1];
        int is_wanted = bytes[0] >> 4 == 4 && to >= 1 && to <= nodes && queued < MAX_QUEUED;
        struct packet *packet = is_wanted ? malloc(sizeof *packet + (size_t)length) : NULL;
        if (packet) {
            *packet = (struct packet){.due = now_nanos() + (long long)(delay * (0.9 + 0.2 * drand48())), .length = (size_t)length};
            memcpy(packet->bytes, bytes, packet->length);
            struct link *link = &links[from][to];
            *(link->first ? &link->last->next : &link->first) = packet;
            link->last = packet;
            queued++;
        }
    }
}

/* Sends the packets that are due, and returns the nanoseconds until the next one is, at most a second. */
static long long deliver(void) {
    long long now = now_nanos();
    long long next = now + SECOND;
    for (int from = 1; from <= nodes; from++) {
        for (int to = 1; to <= nodes; to++) {
            struct link *link = &links[from][to];
            while (link->first && link->first->due <= now) {
                struct packet *packet = link->first;
                link->first = packet->next;
                /* A device that is down loses the packet. */
                (void)!write(files[to].fd, packet->bytes, packet->length);
                free(packet);
                queued--;
            }
            next = link->first && link->first->due < next ? link->first->due : next;
        }
    }
    now = now_nanos();
    return next > now ? next - now : 0;
}

int main(int argc, char **argv) {
    nodes = argc == 4 ? atoi(argv[2]) : 0;
    if (nodes < 1 || nodes > MAX_NODES) {
        fprintf(stderr, "usage: delay_line PREFIX NODES MICROSECONDS\n");
        return 2;
    }
    for (int node = 1; node <= nodes; node++) {
        files[node] = (struct pollfd){.fd = create_device(argv[1], node), .events = POLLIN};
    }
    puts("ready");
    fflush(stdout);
    while (!files[0].revents) {
        long long wait = deliver();
        if (ppoll(files, (nfds_t)nodes + 1, &(struct timespec){wait / SECOND, wait % SECOND}, NULL) < 0) {
            continue;
        }
        for (int node = 1; node <= nodes; node++) {
            if (files[node].revents & POLLIN) {
                receive(node, atoll(argv[3]) * 1000);
            } else if (files[node].revents) {
                files[node].fd = -1; /* its namespace is gone */
            }
        }
    }
    return 0;
}
