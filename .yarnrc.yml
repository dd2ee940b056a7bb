# Settings for Yarn 2 and later.

# The grader finds its packages in node_modules, which Plug'n'Play doesn't create.
nodeLinker: node-modules
# There is no yarn.lock yet, and in CI Yarn would refuse to create one.
enableImmutableInstalls: false
