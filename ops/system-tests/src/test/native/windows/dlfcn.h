/* Lets the test programs load a module on Windows as they do on Linux. windows.h would clash with pkcs11.h. */
#ifndef CRATON_DLFCN_H
#define CRATON_DLFCN_H

__declspec(dllimport) void *LoadLibraryA(const char *path);
__declspec(dllimport) void *GetProcAddress(void *module, const char *name);

#define dlopen(path, flags) LoadLibraryA(path)
#define dlsym(module, name) GetProcAddress(module, name)

#endif
