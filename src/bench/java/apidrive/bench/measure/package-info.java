/** Runs contenders in rounds or at a fixed rate, and turns their results into tables. */
package apidrive.bench.measure;
