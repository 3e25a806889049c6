/**
 * What is broken now, and the way from a finding to the approval request of its fix. Every front
 * end calls these.
 */
@NullMarked
package dev.tasuki.starter.failure;

import org.jspecify.annotations.NullMarked;
