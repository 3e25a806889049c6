/**
 * The model of {@code tasuki.yml}: one file for worker, starter and command line, checked like a
 * runbook.
 *
 * <p>Enter by {@link dev.tasuki.configuration.TasukiConfiguration}. Another key is a component of a
 * record there, and one line in the reader of its section (most are in the packages below), which
 * asks the {@code Binder} for it. The packages of the sections never import this one.
 *
 * <p>{@code LiveSettings} holds the sections that change while a process runs, and {@code
 * ConfigurationWatch} follows the file.
 */
@NullMarked
package dev.tasuki.configuration;

import org.jspecify.annotations.NullMarked;
