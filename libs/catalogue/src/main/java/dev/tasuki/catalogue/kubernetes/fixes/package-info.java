/**
 * The table that says which runbook fixes a cause. Start with {@link
 * dev.tasuki.catalogue.kubernetes.fixes.FixTable}; {@link
 * dev.tasuki.catalogue.kubernetes.fixes.FixLookup} applies it to a diagnosis.
 */
@NullMarked
package dev.tasuki.catalogue.kubernetes.fixes;

import org.jspecify.annotations.NullMarked;
