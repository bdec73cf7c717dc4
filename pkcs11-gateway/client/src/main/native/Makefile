# Builds the client library and the tools. Needs gcc, make, and the static archives of OpenSSL 3 (Debian: libssl-dev).
#   make -f Makefile OUT=... GENERATED=...      all | the name of a test program or library below
# Each test builds what it needs when it runs. For another platform, set CC, and OPENSSL to a directory with its include/
# and lib/. For Windows, also set PLATFORM=windows. For another glibc, set SYSROOT to a tree with its
# usr/include, lib64 and usr/lib64.
#
# The layers of the library, from the lowest. A file can include only its own layer and those below, and check-layers
# fails the build if the calls between files form a circle.
#   platform/   locks, sockets, clock, randomness, files and forks; the only code that knows the operating system
#   support/    buffers, configuration, logging, the integrity check
#   transport/  calls with retry and failover, receipts, connections, TLS, framing
#   encoding/   attributes, handles and mechanism parameters between PKCS#11 and the wire
#   state/      sessions, logins, operations and caches
#   cryptoki/   the functions of PKCS#11
# Programs on top of the library:
#   tool/       craton-token and craton-load
#   cng/        the key storage provider for Windows, and craton-cng
LAYERS := platform support transport encoding state cryptoki

MAKEFLAGS += -j$(shell nproc)
SRC := $(patsubst %/,%,$(dir $(abspath $(lastword $(MAKEFILE_LIST)))))
OUT ?= $(abspath $(SRC)/../../../target/native)
GENERATED ?= $(abspath $(SRC)/../../../target/generated-native)
TESTS := $(abspath $(SRC)/../../test/native)

PLATFORM := posix
CC := gcc
OPENSSL :=
WARNINGS := -Wall -Wextra -Wpedantic -Werror -Wshadow -Wstrict-prototypes -Wmissing-prototypes
CFLAGS := -std=c11 -O2 -g -fstack-protector-strong -D_FORTIFY_SOURCE=2 -ffile-prefix-map=$(abspath $(SRC)/../../..)=. $(WARNINGS) -MMD -MP
ifdef OPENSSL
CFLAGS += -isystem $(OPENSSL)/include -ffile-prefix-map=$(OPENSSL)=openssl
LDFLAGS += -L$(OPENSSL)/lib
endif
RULES := $(SRC)/Makefile $(SRC)/platform/$(PLATFORM)/build.mk

# The layers of the list $(2) up to $(1), or all of them if $(1) is no layer.
up_to = $(if $(2),$(firstword $(2)) $(if $(filter-out $(1),$(firstword $(2))),$(call up_to,$(1),$(wordlist 2,99,$(2)))))
# The include path for the source file $(1), such as state/session.
includes = $(addprefix -iquote $(SRC)/,platform/$(PLATFORM) $(call up_to,$(firstword $(subst /, ,$(1))),$(LAYERS))) -iquote $(GENERATED)
# The source files in the directories $(1).
sources = $(patsubst $(SRC)/%.c,%,$(sort $(wildcard $(1:%=$(SRC)/%/*.c))))

LIBRARY := $(call sources,platform/$(PLATFORM) $(LAYERS)) transport/wire_messages cryptoki/function_lists
OBJECTS := $(LIBRARY:%=$(OUT)/obj/%.o)
CHECK_LAYERS = NM=$(shell $(CC) -print-prog-name=nm) $(SRC)/check-layers "$(LAYERS)" $(OBJECTS)

# Delete the partial output of a failed recipe.
.DELETE_ON_ERROR:
# Keep intermediate object files.
.SECONDARY:

.PHONY: all
all:

$(OUT)/obj/%.o: $(SRC)/%.c $(RULES)
	@mkdir -p $(@D)
	$(CC) $(CFLAGS) $(call includes,$*) -c -o $@ $<

$(OUT)/obj/transport/%.o: $(GENERATED)/%.c $(RULES)
	@mkdir -p $(@D)
	$(CC) $(CFLAGS) $(call includes,transport) -c -o $@ $<

$(OUT)/obj/cryptoki/%.o: $(GENERATED)/%.c $(RULES)
	@mkdir -p $(@D)
	$(CC) $(CFLAGS) $(call includes,cryptoki) -c -o $@ $<

include $(SRC)/platform/$(PLATFORM)/build.mk

-include $(shell find $(OUT) -name '*.d' 2>/dev/null)
