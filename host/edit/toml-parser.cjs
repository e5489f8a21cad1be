// Loads the parser on first use, so that commands that read no TOML start without it. Only CommonJS can do that
// without making every caller asynchronous.
exports.loadParser = () => require('toml-eslint-parser');
