@param String name
@param String tone = ""
<svg class="icon ${name.equals("spin") ? "turning" : ""} ${tone}" aria-hidden="true"><use href="#icon-${name}"/></svg>
