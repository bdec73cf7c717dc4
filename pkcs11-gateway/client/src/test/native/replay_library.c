/* Replays the fuzzer inputs in the given directories, without the fuzzer. */
#include <dirent.h>
#include <stdint.h>
#include <stdio.h>
#include <unistd.h>

#define INPUT_BYTES_MAX 4096
#define INPUT_SECONDS_MAX 60

int LLVMFuzzerInitialize(int *argc, char ***argv);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* False if there is no such file. */
static int replay(const char *directory, const char *name) {
    static uint8_t input[INPUT_BYTES_MAX];
    char path[1024];
    snprintf(path, sizeof path, "%s/%s", directory, name);
    FILE *file = fopen(path, "re");
    if (file == NULL) {
        return 0;
    }
    size_t size = fread(input, 1, sizeof input, file);
    fclose(file);
    fprintf(stderr, "%s\n", path); /* the last input printed is the one that failed */
    alarm(INPUT_SECONDS_MAX);
    (void)LLVMFuzzerTestOneInput(input, size);
    return 1;
}

int main(int argc, char **argv) {
    unsigned count = 0;
    LLVMFuzzerInitialize(&argc, &argv);
    for (int i = 1; i < argc; i++) {
        DIR *directory = opendir(argv[i]);
        struct dirent *entry;
        while (directory != NULL && (entry = readdir(directory)) != NULL) {
            count += entry->d_name[0] != '.' && replay(argv[i], entry->d_name);
        }
        if (directory != NULL) {
            closedir(directory);
        }
    }
    fprintf(stderr, "Done %u runs\n", count);
    return count > 0 ? 0 : 1;
}
