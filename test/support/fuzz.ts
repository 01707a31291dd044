/** How many cases a property-based test runs. Set `FUZZ_RUNS=10000` for a thorough run. */
export const RUNS = Number(process.env.FUZZ_RUNS ?? 1_000);

/** The seed of every fuzzer. The default plays the same cases in each run, and `FUZZ_SEED=7` plays others. */
export const SEED = Number(process.env.FUZZ_SEED ?? 20_261_217);
