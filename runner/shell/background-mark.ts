/** Environment variable that every process of a background step carries. */
export const backgroundMark = 'RB_BACKGROUND';
