/** Tools read this memory, which need not exist, to see whether a node serves. That does not make them its clients. */
export const checkMemoryId = 'engram-ops-check';
