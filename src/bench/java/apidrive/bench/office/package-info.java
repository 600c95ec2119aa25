/** Measures an {@link Office} of 200 people behind one address, alone and during a flood. */
package apidrive.bench.office;
