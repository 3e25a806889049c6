/** Rules for pods that find no node, or whose node fails them. */
@NullMarked
package dev.tasuki.diagnosis.rule.node;

import org.jspecify.annotations.NullMarked;
