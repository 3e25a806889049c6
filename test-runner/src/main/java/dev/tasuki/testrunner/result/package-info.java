/** The results of tasuki test: comparison, coverage, and text, JSON and JUnit output. */
@NullMarked
package dev.tasuki.testrunner.result;

import org.jspecify.annotations.NullMarked;
