# Mutants that no test can kill, because they change no result: at most the time or memory that it takes.
# The key is the id that `npm run mutate` prints. It changes when the mutated line does.
{}
