# The part of the Makefile for Linux: libcraton_hsm.so, the tools, and the tests.
CFLAGS += -D_GNU_SOURCE -fPIC -fvisibility=hidden
ifdef SYSROOT
COMPILER_HEADERS := $(shell $(CC) -print-file-name=include)
# Debian's compilers search their own glibc first, even with --sysroot.
override CC += --sysroot=$(SYSROOT) -ffile-prefix-map=$(SYSROOT)=sysroot -B$(SYSROOT)/usr/lib64 -L$(SYSROOT)/usr/lib64 \
    -nostdinc -isystem $(COMPILER_HEADERS) -isystem $(SYSROOT)/usr/include
endif
EXPORTS := $(SRC)/platform/posix/exports.map
# -Bsymbolic: p11-kit, which GnuTLS loads, exports functions with the same names.
LDFLAGS += -shared -Wl,-Bsymbolic -Wl,-z,nodelete -Wl,-z,relro -Wl,-z,now -Wl,--no-undefined -Wl,--as-needed \
    -Wl,-soname,libcraton_hsm.so -Wl,--version-script=$(EXPORTS) -Wl,--build-id=sha1
# Linked statically and hidden, so that it cannot clash with the application's own OpenSSL.
TLS := -Wl,--exclude-libs,ALL -l:libssl.a -l:libcrypto.a

all: $(OUT)/libcraton_hsm.so $(OUT)/craton-token $(OUT)/craton-load

$(OUT)/libcraton_hsm.so: $(OBJECTS) $(EXPORTS)
	$(CHECK_LAYERS)
	$(CC) $(LDFLAGS) -o $@ $(OBJECTS) $(TLS) -ldl -lpthread

$(OUT)/craton-token: $(OUT)/obj/tool/craton_token.o $(OUT)/obj/tool/tool.o
	$(CC) -pie -Wl,-z,relro -Wl,-z,now -o $@ $^ -ldl

$(OUT)/craton-load: $(addprefix $(OUT)/obj/tool/,craton_load.o workloads.o tool.o)
	$(CC) -pie -Wl,-z,relro -Wl,-z,now -o $@ $^ -ldl -lpthread -lm

# ---- tests ----

SANITIZE := -fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer
TEST_CFLAGS := -std=c11 -D_GNU_SOURCE -O1 -g -fPIC -fvisibility=hidden $(filter-out -Wshadow,$(WARNINGS)) -MMD -MP $(call includes,test)
TEST_LIBRARY := -shared -Wl,-Bsymbolic -Wl,-z,nodelete -Wl,--version-script=$(EXPORTS)
TEST_LDLIBS := -lcrypto -lgnutls -ldl -lpthread -lrt

# Only the fuzzer needs these. It is not built if either is empty.
CLANG = $(firstword $(shell for name in clang clang-14 clang-16 clang-19; do command -v $$name; done; true))
FUZZER = $(wildcard /usr/lib/llvm-*/lib/clang/*/lib/linux/libclang_rt.fuzzer-*.a)

VARIANTS := plain sanitized narrow races fuzzed
plain := $(CC)
sanitized := $(CC) $(SANITIZE)
# With the types of Windows: CK_ULONG has 32 bits, and structures are packed.
narrow := $(sanitized) -DCK_WINDOWS_TYPES
# The thread sanitizer cannot be combined with the other sanitizers.
races := $(CC) -fsanitize=thread
fuzzed = $(CLANG) $(SANITIZE) -fsanitize=fuzzer-no-link

# Rules for the library and test objects of variant $(1).
define compile
$(OUT)/test/$(1)/%.o: $(SRC)/%.c $(RULES)
	@mkdir -p $$(@D)
	$$($(1)) $(TEST_CFLAGS) -c -o $$@ $$<

$(OUT)/test/$(1)/transport/%.o: $(GENERATED)/%.c $(RULES)
	@mkdir -p $$(@D)
	$$($(1)) $(TEST_CFLAGS) -c -o $$@ $$<

$(OUT)/test/$(1)/cryptoki/%.o: $(GENERATED)/%.c $(RULES)
	@mkdir -p $$(@D)
	$$($(1)) $(TEST_CFLAGS) -c -o $$@ $$<

$(OUT)/test/$(1)/%.o: $(TESTS)/%.c $(RULES)
	@mkdir -p $$(@D)
	$$($(1)) $(TEST_CFLAGS) -c -o $$@ $$<

# The fake gateway for linking into another program.
$(OUT)/test/$(1)/inner_gateway.o: $(TESTS)/fake_gateway.c $(RULES)
	@mkdir -p $$(@D)
	$$($(1)) $(TEST_CFLAGS) -Dmain=fake_gateway -Wno-missing-prototypes -c -o $$@ $$<
endef
$(foreach variant,$(VARIANTS),$(eval $(call compile,$(variant))))

# $(1) as objects of variant $(2).
objects = $(addprefix $(OUT)/test/$(2)/,$(addsuffix .o,$(1)))
LIBRARY_TESTS := library_test life_test process_test operation_test function_test survival_test async_test validation_test secure_test gateways_test \
    receipts_test parking_test
FUZZ := fuzz_library inner_gateway $(LIBRARY)

PROGRAMS := library_test library_test_sanitized library_test_races libcraton_hsm_sanitized.so libcraton_hsm_races.so \
    libcraton_hsm.so libcraton_hsm_narrow.so narrow_test codec_test fake_gateway tls_front one_life largest_messages replay_library
.PHONY: $(PROGRAMS) fuzz_library
$(PROGRAMS): %: $(OUT)/test/%
fuzz_library: $(if $(and $(CLANG),$(FUZZER)),$(OUT)/test/fuzz_library)

$(OUT)/test/library_test: $(call objects,$(LIBRARY_TESTS),plain)
	$(plain) -o $@ $^ $(TEST_LDLIBS)

$(OUT)/test/library_test_%: $(call objects,$(LIBRARY_TESTS),%)
	$($*) -o $@ $^ $(TEST_LDLIBS)

# A copy, so that tests do not see the .hmac file that bin/craton-integrity writes.
$(OUT)/test/libcraton_hsm.so: $(OUT)/libcraton_hsm.so
	install -D $< $@

$(OUT)/test/libcraton_hsm_%.so: $(call objects,$(LIBRARY),%) $(EXPORTS)
	$($*) $(TEST_LIBRARY) -o $@ $(filter %.o,$^) $(TLS) -ldl

$(OUT)/test/codec_test: $(call objects,codec_test transport/wire transport/frame transport/wire_messages platform/posix/bytes,sanitized)
	$(sanitized) -o $@ $^

$(OUT)/test/narrow_test: $(call objects,narrow_test encoding/aliases encoding/attributes transport/wire transport/wire_messages platform/posix/bytes platform/posix/lock,narrow)
	$(narrow) -o $@ $^

$(OUT)/test/fake_gateway: $(call objects,fake_gateway,plain) $(patsubst %,$(OUT)/obj/%.o,transport/wire transport/wire_messages support/buffer platform/posix/bytes)
	$(plain) -o $@ $^ -lpthread

$(OUT)/test/tls_front: $(call objects,tls_front,plain) | $(OUT)/test/certificates/stranger.pem
	$(plain) -o $@ $^ -lssl -lcrypto -lpthread

# The script writes this file last.
$(OUT)/test/certificates/stranger.pem: $(TESTS)/certificates.sh
	$< $(@D)

$(OUT)/test/one_life: $(call objects,one_life,plain)
	$(plain) -o $@ $^ -ldl

$(OUT)/test/largest_messages: $(call objects,largest_messages,plain)
	$(plain) -o $@ $^ -ldl

# The library and the fake gateway in one process, with inputs from files (replay) or from libFuzzer (fuzz).
$(OUT)/test/replay_library: $(call objects,replay_library $(FUZZ),sanitized)
	$(sanitized) -o $@ $^ $(TLS) -lpthread -ldl

$(OUT)/test/fuzz_library: $(call objects,$(FUZZ),fuzzed)
	$(fuzzed) -fsanitize=fuzzer -o $@ $^ $(TLS) -lpthread -ldl
