/** The recorder of the snapshots on which the rules of diagnosis are tested. */
@NullMarked
package dev.tasuki.activities.tests.diagnosis;

import org.jspecify.annotations.NullMarked;
