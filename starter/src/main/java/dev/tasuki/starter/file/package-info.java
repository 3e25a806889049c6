/**
 * The files of runs: {@link dev.tasuki.starter.file.FileUploads} takes them and decides who may
 * start a run with them, and {@link dev.tasuki.starter.file.RunFiles} gives them to those who may
 * view it. {@link dev.tasuki.starter.file.SecretFileSweep} deletes the secret ones.
 */
@NullMarked
package dev.tasuki.starter.file;

import org.jspecify.annotations.NullMarked;
