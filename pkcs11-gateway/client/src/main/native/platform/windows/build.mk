# The part of the Makefile for Windows, with MinGW-w64: craton_hsm.dll, craton_ksp.dll and craton-cng.exe.
CFLAGS += -DCK_WINDOWS_TYPES -D_WIN32_WINNT=0x0A00 -DWIN32_LEAN_AND_MEAN -D__USE_MINGW_ANSI_STDIO
# The files need only DLLs of Windows, and do not contain the time of their build.
LDFLAGS += -static -fstack-protector-strong -Wl,--dynamicbase,--high-entropy-va,--nxcompat,--no-insert-timestamp
SYSTEM_LIBRARIES := -lws2_32 -lbcrypt -lcrypt32 -ladvapi32 -luser32

# Both read the configuration like the library.
BELOW_CNG := $(filter-out %/thread_end.o,$(filter $(OUT)/obj/platform/% $(OUT)/obj/support/%,$(OBJECTS)))

all: $(OUT)/craton_hsm.dll $(OUT)/craton_ksp.dll $(OUT)/craton-cng.exe

$(OUT)/obj/cryptoki/%.o: CFLAGS += '-DCK_EXPORT=__declspec(dllexport)'

$(OUT)/craton_hsm.dll: $(OBJECTS)
	$(CHECK_LAYERS)
	$(CC) $(LDFLAGS) -shared -Wl,--disable-auto-image-base -o $@ $^ -lssl -lcrypto $(SYSTEM_LIBRARIES)

$(OUT)/craton_ksp.dll: $(patsubst %,$(OUT)/obj/%.o,$(filter-out cng/craton_cng,$(call sources,cng))) $(BELOW_CNG)
	$(CC) $(LDFLAGS) -shared -Wl,--disable-auto-image-base -o $@ $^ $(SYSTEM_LIBRARIES)

$(OUT)/craton-cng.exe: $(OUT)/obj/cng/craton_cng.o $(OUT)/obj/cng/stored_pin.o $(BELOW_CNG)
	$(CC) $(LDFLAGS) -municode -o $@ $^ $(SYSTEM_LIBRARIES)
