/**
 * The table that says which runbook fixes a cause. Start with {@link
 * dev.tasuki.catalogue.kubernetes.fixes.FixTable}; {@link
 * dev.tasuki.catalogue.kubernetes.fixes.Offers} applies it to a diagnosis.
 */
package dev.tasuki.catalogue.kubernetes.fixes;
