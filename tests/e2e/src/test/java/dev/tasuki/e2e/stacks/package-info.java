/** The shipped skeletons for OpenTofu, Terraform and Ansible, with the real programs. */
@NullMarked
package dev.tasuki.e2e.stacks;

import org.jspecify.annotations.NullMarked;
