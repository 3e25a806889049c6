/**
 * The files that users give to runs and that scripts return. {@link dev.tasuki.runs.file.FileStore}
 * keeps them in the payload store, and knows whose they are. {@link
 * dev.tasuki.runs.file.SecretFiles} keeps those that only scripts may read.
 */
@NullMarked
package dev.tasuki.runs.file;

import org.jspecify.annotations.NullMarked;
