# Builds libcraton_hsm.so and the tools. Needs gcc, make, and the static archives of OpenSSL 3 (Debian: libssl-dev).
#   make -f Makefile OUT=... GENERATED=...      all | the name of a test program or library below
# Each test builds what it needs when it runs. For another platform, set CC, and OPENSSL to a directory with its include/
# and lib/.
#
#   core/       initialisation, slots, sessions, login, asynchronous calls, random numbers
#   object/     objects, attributes and searches
#   key/        key generation, wrapping, derivation and encapsulation
#   operation/  encryption, digests and signatures: single-part, multi-part and message-based
#   mechanism/  mechanism rules and parameter encoding
#   transport/  calls with retry and failover, receipts, connections, TLS, framing
#   support/    buffers, configuration, logging, the integrity check
#   tool/       craton-token and craton-load; not part of the library
MAKEFLAGS += -j$(shell nproc)
SRC := $(patsubst %/,%,$(dir $(abspath $(lastword $(MAKEFILE_LIST)))))
OUT ?= $(abspath $(SRC)/../../../target/native)
GENERATED ?= $(abspath $(SRC)/../../../target/generated-native)
TESTS := $(abspath $(SRC)/../../test/native)

CC := gcc
OPENSSL :=
WARNINGS := -Wall -Wextra -Wpedantic -Werror -Wshadow -Wstrict-prototypes -Wmissing-prototypes
CFLAGS := -std=c11 -D_GNU_SOURCE -O2 -g -fPIC -fvisibility=hidden -fstack-protector-strong -D_FORTIFY_SOURCE=2 \
    -ffile-prefix-map=$(abspath $(SRC)/../../..)=. $(WARNINGS) -MMD -MP
INCLUDES := $(addprefix -I,$(sort $(dir $(wildcard $(SRC)/*/*.h))) $(GENERATED))
# -Bsymbolic: p11-kit, which GnuTLS loads, exports functions with the same names.
LDFLAGS := -shared -Wl,-Bsymbolic -Wl,-z,nodelete -Wl,-z,relro -Wl,-z,now -Wl,--no-undefined -Wl,--as-needed \
    -Wl,-soname,libcraton_hsm.so -Wl,--version-script=$(SRC)/exports.map -Wl,--build-id=sha1

LIBRARY := $(filter-out tool/%,$(patsubst $(SRC)/%.c,%,$(sort $(wildcard $(SRC)/*/*.c)))) wire_messages function_lists
# Linked statically and hidden, so that it cannot clash with the application's own OpenSSL.
TLS := -Wl,--exclude-libs,ALL -l:libssl.a -l:libcrypto.a
ifdef OPENSSL
CFLAGS += -isystem $(OPENSSL)/include -ffile-prefix-map=$(OPENSSL)=openssl
LDFLAGS += -L$(OPENSSL)/lib
endif
OBJECTS := $(LIBRARY:%=$(OUT)/obj/%.o)

# Delete the partial output of a failed recipe.
.DELETE_ON_ERROR:
# Keep intermediate object files.
.SECONDARY:

.PHONY: all
all: $(OUT)/libcraton_hsm.so $(OUT)/craton-token $(OUT)/craton-load

$(OUT)/libcraton_hsm.so: $(OBJECTS) $(SRC)/exports.map
	$(CC) $(LDFLAGS) -o $@ $(OBJECTS) $(TLS) -ldl

$(OUT)/craton-token: $(OUT)/obj/tool/craton_token.o $(OUT)/obj/tool/tool.o
	$(CC) -pie -Wl,-z,relro -Wl,-z,now -o $@ $^ -ldl

$(OUT)/craton-load: $(addprefix $(OUT)/obj/tool/,craton_load.o workloads.o tool.o)
	$(CC) -pie -Wl,-z,relro -Wl,-z,now -o $@ $^ -ldl -lpthread -lm

$(OUT)/obj/%.o: $(SRC)/%.c $(SRC)/Makefile
	@mkdir -p $(@D)
	$(CC) $(CFLAGS) $(INCLUDES) -c -o $@ $<

$(OUT)/obj/%.o: $(GENERATED)/%.c $(SRC)/Makefile
	@mkdir -p $(@D)
	$(CC) $(CFLAGS) $(INCLUDES) -c -o $@ $<

# ---- tests ----

SANITIZE := -fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer
TEST_CFLAGS := -std=c11 -D_GNU_SOURCE -O1 -g -fPIC -fvisibility=hidden $(filter-out -Wshadow,$(WARNINGS)) -MMD -MP
TEST_LIBRARY := -shared -Wl,-Bsymbolic -Wl,-z,nodelete -Wl,--version-script=$(SRC)/exports.map
TEST_LDLIBS := -lcrypto -lgnutls -ldl -lpthread

# Only the fuzzer needs these. It is not built if either is empty.
CLANG = $(firstword $(shell for name in clang clang-14 clang-16 clang-19; do command -v $$name; done; true))
FUZZER = $(wildcard /usr/lib/llvm-*/lib/clang/*/lib/linux/libclang_rt.fuzzer-*.a)

VARIANTS := plain sanitized races fuzzed
plain := $(CC)
sanitized := $(CC) $(SANITIZE)
# The thread sanitizer cannot be combined with the other sanitizers.
races := $(CC) -fsanitize=thread
fuzzed = $(CLANG) $(SANITIZE) -fsanitize=fuzzer-no-link

# Rules for the library and test objects of variant $(1).
define compile
$(OUT)/test/$(1)/%.o: $(SRC)/%.c $(SRC)/Makefile
	@mkdir -p $$(@D)
	$$($(1)) $(TEST_CFLAGS) $(INCLUDES) -c -o $$@ $$<

$(OUT)/test/$(1)/%.o: $(GENERATED)/%.c $(SRC)/Makefile
	@mkdir -p $$(@D)
	$$($(1)) $(TEST_CFLAGS) $(INCLUDES) -c -o $$@ $$<

$(OUT)/test/$(1)/%.o: $(TESTS)/%.c $(SRC)/Makefile
	@mkdir -p $$(@D)
	$$($(1)) $(TEST_CFLAGS) $(INCLUDES) -c -o $$@ $$<

# The fake gateway for linking into another program.
$(OUT)/test/$(1)/inner_gateway.o: $(TESTS)/fake_gateway.c $(SRC)/Makefile
	@mkdir -p $$(@D)
	$$($(1)) $(TEST_CFLAGS) $(INCLUDES) -Dmain=fake_gateway -Wno-missing-prototypes -c -o $$@ $$<
endef
$(foreach variant,$(VARIANTS),$(eval $(call compile,$(variant))))

# $(1) as objects of variant $(2).
objects = $(addprefix $(OUT)/test/$(2)/,$(addsuffix .o,$(1)))
LIBRARY_TESTS := library_test life_test process_test operation_test function_test survival_test async_test validation_test secure_test gateways_test \
    receipts_test parking_test
FUZZ := fuzz_library inner_gateway $(LIBRARY)

PROGRAMS := library_test library_test_sanitized library_test_races libcraton_hsm_sanitized.so libcraton_hsm_races.so \
    codec_test fake_gateway tls_front one_life replay_library
.PHONY: $(PROGRAMS) fuzz_library
$(PROGRAMS): %: $(OUT)/test/%
fuzz_library: $(if $(and $(CLANG),$(FUZZER)),$(OUT)/test/fuzz_library)

$(OUT)/test/library_test: $(call objects,$(LIBRARY_TESTS),plain)
	$(plain) -o $@ $^ $(TEST_LDLIBS)

$(OUT)/test/library_test_%: $(call objects,$(LIBRARY_TESTS),%)
	$($*) -o $@ $^ $(TEST_LDLIBS)

$(OUT)/test/libcraton_hsm_%.so: $(call objects,$(LIBRARY),%) $(SRC)/exports.map
	$($*) $(TEST_LIBRARY) -o $@ $(filter %.o,$^) $(TLS) -ldl

$(OUT)/test/codec_test: $(call objects,codec_test transport/wire transport/frame wire_messages,sanitized)
	$(sanitized) -o $@ $^

$(OUT)/test/fake_gateway: $(call objects,fake_gateway,plain) $(OUT)/obj/transport/wire.o $(OUT)/obj/wire_messages.o $(OUT)/obj/support/buffer.o
	$(plain) -o $@ $^ -lpthread

$(OUT)/test/tls_front: $(call objects,tls_front,plain) | $(OUT)/test/certificates/stranger.pem
	$(plain) -o $@ $^ -lssl -lcrypto -lpthread

# The script writes this file last.
$(OUT)/test/certificates/stranger.pem: $(TESTS)/certificates.sh
	$< $(@D)

$(OUT)/test/one_life: $(call objects,one_life,plain)
	$(plain) -o $@ $^ -ldl

# The library and the fake gateway in one process, with inputs from files (replay) or from libFuzzer (fuzz).
$(OUT)/test/replay_library: $(call objects,replay_library $(FUZZ),sanitized)
	$(sanitized) -o $@ $^ $(TLS) -lpthread -ldl

$(OUT)/test/fuzz_library: $(call objects,$(FUZZ),fuzzed)
	$(fuzzed) -fsanitize=fuzzer -o $@ $^ $(TLS) -lpthread -ldl

-include $(wildcard $(foreach dir,$(OUT)/obj $(VARIANTS:%=$(OUT)/test/%),$(dir)/*.d $(dir)/*/*.d))
